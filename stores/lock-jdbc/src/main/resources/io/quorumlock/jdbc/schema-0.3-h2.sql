-- What version 0.3 adds: the instances that use the tables for locks, and in which format. The first row is for the
-- tables themselves. An instance that does not know one of these formats takes no locks.

create table if not exists lock_instance (
	namespace varchar(200) not null,
	instance varchar(200) not null,
	format varchar(2000) not null,
	expires_at bigint not null,
	primary key (namespace, instance)
);

merge into lock_instance (namespace, instance, format, expires_at) key (namespace, instance)
values (coalesce('', ' '), 'tables', '1', 9223372036854775807);
