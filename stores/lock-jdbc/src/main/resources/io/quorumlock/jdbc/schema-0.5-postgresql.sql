-- What version 0.5 adds: a logged copy of checkpoints, pauses and runs of jobs, which survives a crash or a failover.
-- Create this table in the schema of lock_name. The first row is for the table itself, and names its format.

create table if not exists lock_text (
	name varchar(700) primary key,
	texts text not null,
	token bigint not null,
	kept_until bigint not null,
	unique (token, name)
) with (fillfactor = 80);

insert into lock_text (name, texts, token, kept_until) values ('', '1', 0, 9223372036854775807)
on conflict do nothing;
