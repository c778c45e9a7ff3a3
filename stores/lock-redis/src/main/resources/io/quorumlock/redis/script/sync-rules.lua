-- A part of lease-node.lua: the operations that copy the saved state between the nodes of a quorum, as SyncOperation
-- describes them in Java. They have these fields, which earlier versions ignore:
--
-- sync:<namespace>    the record of the copying, which only the instances interpret; see SyncRecord
-- copier:<namespace>  the end of a claim (in milliseconds), and the id of the instance that copies
--
-- State travels as lines, each of which begins with a line break. Percent signs, tabs and line breaks within a field are
-- percent-encoded, and tabs separate the fields:
--
-- t  a saved value: its key and name, token, revision, remaining life (in milliseconds), and the value
-- n  a name, and its fence
local function sync_rules()
	local page_size = 32
	local codes = { ['%'] = '%25', ['\t'] = '%09', ['\n'] = '%0A' }
	local characters = { ['%25'] = '%', ['%09'] = '\t', ['%0A'] = '\n' }

	-- Searching for a plain string is much faster than a pattern, and usually finds nothing.
	local function has(value, character)
		return string.find(value, character, 1, true)
	end

	local function escape(value)
		return (has(value, '%') or has(value, '\t') or has(value, '\n')) and string.gsub(value, '[%%\t\n]', codes) or value
	end

	local function unescape(value)
		return has(value, '%') and string.gsub(value, '%%%x%x', characters) or value
	end

	-- A field that is damaged is left out, so that it cannot stop the copying of all others.
	local function is_valid(digits)
		return digits and tonumber(digits) < 9007199254740992 and not match(digits, '^0%d')
	end

	local function value_line(id, value)
		local token, revision, last, from = match(value or '', '^(%d+) (%d+) (%d+) ()')
		if is_valid(token) and is_valid(revision) and is_valid(last) and tonumber(last) > millis then
			return '\nt\t' .. escape(id) .. '\t' .. token .. '\t' .. revision .. '\t' .. text(last - millis) .. '\t'
				.. escape(string.sub(value, from))
		end
	end

	local function page(cursor, swept, lines)
		return 'P ' .. text(millis) .. ' ' .. cursor .. ' ' .. text(swept) .. table.concat(lines)
	end

	local function read_record(namespace)
		return 'K ' .. node().began .. ' ' .. text(now) .. (votes() and ' 1 ' or ' 0 ')
			.. (redis.call('HGET', key, 'sync:' .. namespace) or '')
	end

	local function write_record(namespace, record)
		node()
		if record == '' then
			redis.call('HDEL', key, 'sync:' .. namespace)
		else
			put('sync:' .. namespace, record)
		end
		return 'O'
	end

	local function claim(namespace, id, duration)
		node()
		local field, asked = 'copier:' .. namespace, number(duration)
		local last, owner = match(redis.call('HGET', key, field) or '', '^(%d+) (.*)$')
		-- An end that is further ahead stems from a clock that has been set back
		if owner and owner ~= id and tonumber(last) > millis and tonumber(last) <= millis + 60000 then
			return 'X'
		end
		if asked == 0 then
			redis.call('HDEL', key, field)
		else
			put(field, text(millis + asked) .. ' ' .. id)
		end
		return 'O'
	end

	local function scan(namespace, cursor)
		local found, lines = redis.call('HSCAN', key, cursor, 'COUNT', page_size), {}
		for i = 1, #found[2], 2 do
			local field, value = found[2][i], found[2][i + 1]
			local of_value, of_name = match(field, '^t:[^/]*/([^/]*)/'), match(field, '^n:([^/]*)/')
			if of_value == namespace or of_value == '' then
				lines[#lines + 1] = value_line(string.sub(field, 3), value)
			elseif of_name == namespace or of_name == '' then
				local record = parse(value)
				if record and is_valid(record.fence) then
					lines[#lines + 1] = '\nn\t' .. escape(string.sub(field, 3)) .. '\t' .. record.fence
				end
			end
		end
		return page(found[1], node().swept, lines)
	end

	local function fetch(ids)
		local lines = {}
		for escaped in string.gmatch(ids, '\n([^\n]*)') do
			local id = unescape(escaped)
			lines[#lines + 1] = value_line(id, redis.call('HGET', key, 't:' .. id))
		end
		return page('0', 0, lines)
	end

	-- A later value also counts if it has expired, for as long as it has not been swept.
	local function merge_value(field, token, revision, last, saved)
		local own_token, own_revision = match(redis.call('HGET', key, field) or '0 0 ', '^(%d+) (%d+) ')
		if own_token and last > millis and (number(token) > tonumber(own_token)
			or number(token) == tonumber(own_token) and number(revision) > tonumber(own_revision)) then
			redis.call('HSET', key, field, token .. ' ' .. revision .. ' ' .. text(last) .. ' ' .. unescape(saved))
		end
	end

	-- The grant and the waiters of the name stay as they are.
	local function raise_fence(field, fence)
		local own, rest = match(redis.call('HGET', key, field) or '0', '^(%d+)(.*)$')
		if own and number(fence) > math.max(tonumber(own), status.swept) then
			redis.call('HSET', key, field, fence .. rest)
		end
	end

	local function merge(since, swept, lines)
		node()
		for id, token, revision, life, saved in string.gmatch(lines, '\nt\t([^\t]*)\t(%d+)\t(%d+)\t(%d+)\t([^\n]*)') do
			merge_value('t:' .. unescape(id), token, revision, number(since) + number(life), saved)
		end
		for name, fence in string.gmatch(lines, '\nn\t([^\t]*)\t(%d+)') do
			raise_fence('n:' .. unescape(name), fence)
		end
		if number(swept) > status.swept then
			status.swept = number(swept)
			keep_status()
		end
		return 'O'
	end

	return { R = read_record, W = write_record, C = claim, S = scan, F = fetch, M = merge }
end
