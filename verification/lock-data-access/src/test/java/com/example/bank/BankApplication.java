package com.example.bank;

import javax.sql.DataSource;

import jakarta.persistence.EntityManager;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;
import org.apache.ibatis.session.SqlSessionFactory;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.mybatis.spring.SqlSessionFactoryBean;
import org.mybatis.spring.SqlSessionTemplate;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/** A web application with Spring Boot's defaults, and every way to reach its database. */
@SpringBootApplication(proxyBeanMethods = false)
class BankApplication {

	@Bean("JPA")
	Access jpa(EntityManager entities) {
		return new Access(() -> entities.find(Account.class, 1).balance,
				(balance) -> entities.find(Account.class, 1).balance = balance);
	}

	@Bean("Spring Data JPA")
	Access springDataJpa(Accounts accounts) {
		return new Access(() -> accounts.findById(1).orElseThrow().balance, (balance) -> {
			Account account = accounts.findById(1).orElseThrow();
			account.balance = balance;
			accounts.save(account);
		});
	}

	@Bean("Spring Data JDBC")
	Access springDataJdbc(AccountRows rows) {
		return new Access(() -> rows.findById(1).orElseThrow().balance(),
				(balance) -> rows.save(new AccountRow(1, balance)));
	}

	@Bean("JdbcClient")
	Access plainJdbc(JdbcClient jdbc) {
		return new Access(() -> jdbc.sql("select balance from account").query(Integer.class).single(),
				(balance) -> jdbc.sql("update account set balance = ?").param(balance).update());
	}

	@Bean("jOOQ")
	Access jooq(DataSource dataSource) {
		DSLContext sql = DSL.using(new TransactionAwareDataSourceProxy(dataSource), SQLDialect.DEFAULT);
		Field<Integer> column = DSL.field("balance", Integer.class);
		return new Access(() -> sql.select(column).from("account").fetchSingle(column),
				(balance) -> sql.update(DSL.table("account")).set(column, balance).execute());
	}

	@Bean("MyBatis")
	Access myBatis(DataSource dataSource) throws Exception {
		SqlSessionFactoryBean builder = new SqlSessionFactoryBean();
		builder.setDataSource(dataSource);
		SqlSessionFactory sessions = builder.getObject();
		sessions.getConfiguration().addMapper(AccountMapper.class);
		AccountMapper mapper = new SqlSessionTemplate(sessions).getMapper(AccountMapper.class);
		return new Access(mapper::read, mapper::write);
	}

	interface AccountMapper {

		@Select("select balance from account")
		int read();

		@Update("update account set balance = #{balance}")
		void write(int balance);

	}

}
