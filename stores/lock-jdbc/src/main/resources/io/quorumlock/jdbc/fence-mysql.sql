-- The highest token with which a transaction has begun under each lock.

create table if not exists lock_fence (
	name varchar(700) character set utf8mb4 collate utf8mb4_bin primary key,
	token bigint not null,
	raised_at timestamp not null default current_timestamp
) engine = InnoDB default character set utf8mb4 collate utf8mb4_bin;
