-- A part of lease-node.lua: the status of the node, which is stored in the field 'node'. It has these parts:
--
-- began   the incarnation of the node, which is the time of its beginning (in microseconds)
-- votes   the time from which the node votes (in microseconds)
-- guard   the longest lease time that the node knows (in milliseconds)
-- swept   the highest fence of the names that were swept
-- cursor  where to sweep next
-- data    the id of the data
-- run     the run id of the server
-- flag    the protocol flag, directly behind the run: nothing, +sealed2 or +lifted2, or from version 0.4, +sealed or
--         +lifted. "Sealed" stands for a flag that is set, and "lifted" for a quarantine that has ended early
--
-- The id of the data and the run are the incarnation marker. A version reads a flag that it does not know as a part of
-- the run, and so takes it for a restart.

-- Nil until node() in incarnation.lua has read it.
local status

local function keep_status()
	put('node', status.began .. ' ' .. text(status.votes) .. (status.has_metadata and ' 0' or ' ') .. text(status.guard) .. ' '
		.. text(status.swept) .. ' ' .. status.cursor .. ' ' .. status.data .. ' ' .. run .. status.flag)
end

local function has_ended_early(flag)
	return flag == '+lifted2' or flag == '+lifted'
end

local function is_legacy(flag)
	return flag == '+sealed' or flag == '+lifted'
end
