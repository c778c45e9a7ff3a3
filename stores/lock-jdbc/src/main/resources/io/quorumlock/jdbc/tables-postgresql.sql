-- All tables of Quorum Lock for PostgreSQL, as one migration for Flyway or Liquibase.
-- If you have set lock.jdbc.table-prefix, replace the prefix of each table's name.

-- Locks. The first three tables are not logged: they are fast, and empty after a crash or a failover.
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

-- The highest token with which a transaction has begun under each lock.

create table if not exists lock_fence (
	name varchar(700) primary key,
	token bigint not null,
	raised_at timestamp with time zone not null default current_timestamp
);

-- The instances that use the tables for locks, and in which format. The first row is for the tables themselves.
-- An instance that does not know one of these formats takes no locks.

create table if not exists lock_instance (
	namespace varchar(200) not null,
	instance varchar(200) not null,
	format varchar(2000) not null,
	expires_at bigint not null,
	primary key (namespace, instance)
);

insert into lock_instance (namespace, instance, format, expires_at) values ('', 'tables', '1', 9223372036854775807)
on conflict do nothing;

-- A logged copy of checkpoints, pauses and runs of jobs, which survives a crash or a failover.
-- The first row is for the table itself, and names its format.

create table if not exists lock_text (
	name varchar(700) primary key,
	texts text not null,
	token bigint not null,
	kept_until bigint not null,
	unique (token, name)
) with (fillfactor = 80);

insert into lock_text (name, texts, token, kept_until) values ('', '1', 0, 9223372036854775807)
on conflict do nothing;
