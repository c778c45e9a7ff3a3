-- A part of lease-node.lua: what a server learns from an instance that changes its server, or comes through a Sentinel.
-- Only Redis needs these rules, so they have no counterpart in Java. They have these fields:
--
-- failover   the id of the data that this server got when it was promoted, the time by which Sentinel will have demoted
--            the former primary, and the time before which no roll call may end a quarantine (in microseconds)
-- replaced   the incarnation that began because an instance has left this server for a new primary
-- successor  the incarnation in which an instance has told that the former server was gone before this process started
local function arrival_rules()
	-- Sentinel demotes a former primary that is still running after about ten seconds.
	local demotion_micros = 15000000
	-- How long an idle instance may send nothing to a server that is running.
	local idle_micros = 20000000

	local function record_failover(is_another, is_former_running)
		local data, demoted, early_end_from = match(redis.call('HGET', key, 'failover') or '', '^(%x+) (%d+) (%d+)$')
		if is_another or data ~= data_id then
			demoted, early_end_from = text(tonumber(status.began) + demotion_micros), '0'
		end
		if is_former_running then
			early_end_from = text(tonumber(demoted) + short_millis * 1000)
		end
		put('failover', data_id .. ' ' .. demoted .. ' ' .. early_end_from)
	end

	-- A primary that has loaded its own data after a restart has a former id too, but it has received no such command.
	local function was_promoted()
		if match(replication, 'master_replid2:0+%s') then
			return false
		end
		local commands = redis.pcall('INFO', 'commandstats')
		for _, command in ipairs({ 'slaveof', 'replicaof', 'config|resetstat', 'config:' }) do
			if type(commands) ~= 'string' or string.find(commands, 'cmdstat_' .. command, 1, true) then
				return true
			end
		end
		return false
	end

	-- Whether the former server may have renewed the leases of others since this one began, while the instance was idle.
	-- An instance that was paused or cut off notices the end of its connection late, so the others overrule it.
	local function was_connected(began, served_at, ended_at)
		local uptime = match(tostring(redis.pcall('INFO', 'server')), 'uptime_in_seconds:(%d+)')
		if uptime and ended_at <= math.min(began, now - (tonumber(uptime) - 1) * 1000000) then
			put('successor', status.began)
		end
		return began < math.min(ended_at, served_at + idle_micros) and redis.call('HGET', key, 'successor') ~= status.began
	end

	-- served         how many milliseconds ago the former server last served the instance; empty if there is none
	-- ended          how many milliseconds ago the connection to it ended
	-- outlived       1 if it still answered after a Sentinel had replaced it
	-- has_sentinels  1 if the instance has asked a Sentinel for this server
	local function arrive(served, ended, outlived, has_sentinels)
		local began = tonumber(node().began)
		local cause = redis.call('HGET', key, 'cause')
		local served_at = served ~= '' and now - number(served) * 1000
		local ran_side_by_side = served_at and began < served_at
		-- A flush removes the record of an earlier failover, which must not be taken for a new one
		local was_flushed = cause == 'emptied' and began < now and not served_at
		local is_failover = has_sentinels == '1' and (ran_side_by_side or not was_flushed and was_promoted())
		local begins_again = status.votes > 0 and (ran_side_by_side
			or served_at and not is_failover and was_connected(began, served_at, now - number(ended) * 1000))
		if begins_again then
			-- A new incarnation also ends the sessions that this server has renewed until now
			cause = is_failover and (votes() and 'replica' or cause) or 'emptied'
			incarnation_rules().begin_incarnation(cause, now, status.guard, status.swept, true, status.has_metadata)
		end
		if is_failover then
			record_failover(begins_again, ran_side_by_side or outlived == '1')
		end
		return 'O'
	end

	-- An instance has followed a Sentinel to another primary, and no longer renews its leases here. This server must not
	-- grant them to the instances that have not heard of the switch, so it stays quarantined until it is demoted.
	local function depart()
		if node().votes > 0 and (votes() or redis.call('HGET', key, 'replaced') ~= status.began) then
			incarnation_rules().begin_incarnation('replica', now, status.guard, status.swept, true, status.has_metadata)
			record_failover(true, true)
			status.votes = math.max(status.votes, now + demotion_micros)
			keep_status()
			put('replaced', status.began)
		end
		return 'O'
	end

	return { w = arrive, z = depart }
end
