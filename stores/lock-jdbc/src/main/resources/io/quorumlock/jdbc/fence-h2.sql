-- The highest token with which a transaction has begun under each lock.

create table if not exists lock_fence (
	name varchar(700) primary key,
	token bigint not null,
	raised_at timestamp with time zone not null default current_timestamp
);
