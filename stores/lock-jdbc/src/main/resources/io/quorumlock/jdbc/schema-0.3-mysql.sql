-- What version 0.3 adds: the instances that use the tables for locks, and in which format. The first row is for the
-- tables themselves. An instance that does not know one of these formats takes no locks.

create table if not exists lock_instance (
	namespace varchar(200) not null,
	instance varchar(200) not null,
	format varchar(2000) not null,
	expires_at bigint not null,
	primary key (namespace, instance)
) engine = InnoDB default character set utf8mb4 collate utf8mb4_bin;

insert ignore into lock_instance (namespace, instance, format, expires_at) values ('', 'tables', '1', 9223372036854775807);

-- In memory, it would stop replication after a restart.
alter table lock_node engine = InnoDB;
