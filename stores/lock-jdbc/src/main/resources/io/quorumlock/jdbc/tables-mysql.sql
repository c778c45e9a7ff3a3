-- All tables of Quorum Lock for MySQL and MariaDB, as one migration for Flyway or Liquibase.
-- If you have set lock.jdbc.table-prefix, replace the prefix of each table's name.

-- Locks.
-- Who holds what, since when: select name, holder, token, since from lock_name where holder is not null

create table if not exists lock_name (
	name varchar(700) character set utf8mb4 collate utf8mb4_bin primary key,
	holder varchar(255),
	token bigint,
	since timestamp null,
	session_id varchar(100),
	lease bigint,
	successor varchar(255),
	fence bigint not null,
	fence_kept_until bigint not null,
	queue mediumtext,
	queue_kept_until bigint not null,
	next_session_id varchar(100),
	texts mediumtext,
	kept_until bigint not null,
	version bigint not null
) engine = InnoDB default character set utf8mb4 collate utf8mb4_bin;

create table if not exists lock_session (
	id varchar(100) primary key,
	holder varchar(255) not null,
	expires_at bigint not null,
	reply_channel varchar(255) not null,
	incarnation bigint not null,
	connection_number bigint not null
) engine = InnoDB default character set utf8mb4 collate utf8mb4_bin;

create table if not exists lock_node (
	id smallint primary key,
	started_at bigint not null,
	votes_from bigint not null,
	longest_lease bigint not null,
	server varchar(255) not null,
	written_by bigint not null
) engine = InnoDB;

create table if not exists lock_usage (
	id smallint primary key,
	longest_lease bigint not null
) engine = InnoDB;

-- The highest token with which a transaction has begun under each lock.

create table if not exists lock_fence (
	name varchar(700) character set utf8mb4 collate utf8mb4_bin primary key,
	token bigint not null,
	raised_at timestamp not null default current_timestamp
) engine = InnoDB default character set utf8mb4 collate utf8mb4_bin;

-- The instances that use the tables for locks, and in which format. The first row is for the tables themselves.
-- An instance that does not know one of these formats takes no locks.

create table if not exists lock_instance (
	namespace varchar(200) not null,
	instance varchar(200) not null,
	format varchar(2000) not null,
	expires_at bigint not null,
	primary key (namespace, instance)
) engine = InnoDB default character set utf8mb4 collate utf8mb4_bin;

insert ignore into lock_instance (namespace, instance, format, expires_at) values ('', 'tables', '1', 9223372036854775807);
