-- A part of lease-node.lua: finds out whose data the server holds. It fails the batch if the hash belongs to another
-- application, and reads the id of the data. The handshake calls the script without arguments, and gets that id.

-- A hash without a status is ours only if it is empty, or has other fields of ours.
if not marker then
	local page = redis.pcall('HSCAN', key, 0, 'COUNT', 1000)
	local fields, is_ours = page[2] or {}, false
	for i = 1, #fields, 2 do
		is_ours = is_ours or match(fields[i], '^[snte]:') and match(fields[i + 1], '^%d%d%d%d%d%d%d%d%d%d%d%d%d')
			or fields[i] == 'cause' and string.find(' new emptied restarted clock_set replica ', ' ' .. fields[i + 1] .. ' ', 1, true)
	end
	if #fields > 0 and not is_ours then
		return redis.error_reply('WRONGTYPE the hash has fields of another application')
	end
end

-- The id is 0 if the server keeps it from scripts, so that a failover behind a proxy goes unnoticed.
local data_id = match(replication, 'master_replid:(%x+)') or '0'
if #ARGV == 0 then
	return { data_id }
end
