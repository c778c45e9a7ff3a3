-- A part of lease-node.lua: what a server learns from an instance that comes from another server, or through a Sentinel.
-- Only Redis needs these rules, so they have no counterpart in Java.
--
-- The field 'failover' has the id of the data that this server got when it was promoted, the time by which Sentinel will
-- have demoted the former primary, and the time before which no roll call may lift a quarantine (in microseconds).
local function arrival_rules()
	-- Sentinel demotes a former primary that is still running after about ten seconds.
	local demotion_micros = 15000000
	-- How long an idle instance may send nothing to a server that is running.
	local idle_micros = 20000000

	local function note_failover(is_former_running)
		local data, demoted, lift_from = match(redis.call('HGET', key, 'failover') or '', '^(%x+) (%d+) (%d+)$')
		if data ~= data_id then
			demoted, lift_from = text(tonumber(status.began) + demotion_micros), '0'
		end
		if is_former_running then
			lift_from = text(tonumber(demoted) + short_millis * 1000)
		end
		put('failover', data_id .. ' ' .. demoted .. ' ' .. lift_from)
	end

	-- Whether the former server may have renewed leases of other instances since this server began.
	local function may_have_overlapped(began, served, ended)
		return served ~= '' and began < math.min(now - number(ended) * 1000, now - number(served) * 1000 + idle_micros)
	end

	-- served         how many milliseconds ago the former server last served the instance; empty if there is none
	-- ended          how many milliseconds ago the connection to it ended
	-- outlived       1 if it still answered after a Sentinel had replaced it
	-- has_sentinels  1 if the instance has asked a Sentinel for this server
	local function arrive(served, ended, outlived, has_sentinels)
		local began = tonumber(node().began)
		local ran_side_by_side = served ~= '' and began < now - number(served) * 1000
		local cause = redis.call('HGET', key, 'cause')
		if has_sentinels == '1' and not match(replication, 'master_replid2:0+%s') then
			note_failover(ran_side_by_side or outlived == '1')
		elseif may_have_overlapped(began, served, ended) and status.votes > 0 and cause ~= 'replica' then
			-- A new incarnation also ends the sessions that this server has renewed until now
			upkeep().begin_incarnation('emptied', now, status.guard, status.swept, true, status.is_noted)
		end
		return 'O'
	end

	return { w = arrive }
end
