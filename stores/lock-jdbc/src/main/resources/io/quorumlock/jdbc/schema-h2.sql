-- Locks. The table lock_node is in memory, so that it is empty after a restart.
-- Who holds what, since when: select name, holder, token, since from lock_name where holder is not null

create table if not exists lock_name (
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
);

create table if not exists lock_session (
	id varchar(100) primary key,
	holder varchar(255) not null,
	expires_at bigint not null,
	reply_channel varchar(255) not null,
	incarnation bigint not null,
	connection_number bigint not null
);

create memory table if not exists lock_node (
	id smallint primary key,
	started_at bigint not null,
	votes_from bigint not null,
	longest_lease bigint not null,
	server varchar(255) not null,
	written_by bigint not null
) not persistent;

create table if not exists lock_usage (
	id smallint primary key,
	longest_lease bigint not null
);
