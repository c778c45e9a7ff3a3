-- Locks. Except for lock_usage, the tables are not logged: they are fast, and empty after a crash or a failover.
-- Who holds what, since when: select name, holder, token, since from lock_name where holder is not null

create unlogged table if not exists lock_name (
	name varchar(700) primary key,
	holder varchar(255),
	token bigint,
	since timestamp with time zone,
	session_id varchar(100),
	lease bigint,
	successor varchar(255),
	fence bigint not null,
	fence_kept_until bigint not null,
	queue text,
	queue_kept_until bigint not null,
	next_session_id varchar(100),
	texts text,
	kept_until bigint not null,
	version bigint not null
) with (fillfactor = 50);

create unlogged table if not exists lock_session (
	id varchar(100) primary key,
	holder varchar(255) not null,
	expires_at bigint not null,
	reply_channel varchar(255) not null,
	incarnation bigint not null,
	connection_number bigint not null
) with (fillfactor = 50);

create unlogged table if not exists lock_node (
	id smallint primary key,
	started_at bigint not null,
	votes_from bigint not null,
	longest_lease bigint not null,
	server timestamp with time zone not null,
	written_by xid not null
);

create table if not exists lock_usage (
	id smallint primary key,
	longest_lease bigint not null
);
