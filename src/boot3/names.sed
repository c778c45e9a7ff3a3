# What tests and their POMs call things in Spring Boot 3.5
s/boot\.data\.redis\.autoconfigure\.DataRedis/boot.autoconfigure.data.redis.Redis/
s/boot\.data\.redis\.autoconfigure\.(Lettuce|ClientResources)/boot.autoconfigure.data.redis.\1/
s/DataRedis(AutoConfiguration|ConnectionDetails)/Redis\1/g
s/boot\.data\.mongodb\.autoconfigure\.DataMongo(Reactive)?Auto/boot.autoconfigure.data.mongo.Mongo\1DataAuto/
s/DataMongo(Reactive)?Auto/Mongo\1DataAuto/g
s/boot\.mongodb\.autoconfigure/boot.autoconfigure.mongo/
s/"spring\.mongodb\./"spring.data.mongodb./g
s/boot\.health\.contributor/boot.actuate.health/
s/boot\.web\.server\.(servlet\.context|context)/boot.web.\1/
s/boot\.(webmvc\.autoconfigure|tomcat\.autoconfigure\.servlet)/boot.autoconfigure.web.servlet/
s/boot\.webflux\.error/boot.web.reactive.error/
s/boot\.webflux\.autoconfigure/boot.autoconfigure.web.reactive/
s/boot\.micrometer\.(metrics|observation)\.autoconfigure/boot.actuate.autoconfigure.\1/
s/boot\.(jdbc|jackson|transaction|flyway|liquibase|http)(\.converter)?\.autoconfigure/boot.autoconfigure.\1/
s/boot\.(kafka|jms)\.autoconfigure/boot.autoconfigure.\1/
s/boot\.validation\.autoconfigure/boot.autoconfigure.validation/
s/boot\.rabbitmq\.autoconfigure/boot.autoconfigure.amqp/
s/boot\.activemq\.autoconfigure/boot.autoconfigure.jms.activemq/
s/jdbc\.DataSourceInitializationAuto/sql.init.SqlInitializationAuto/
s/DataSourceInitializationAuto/SqlInitializationAuto/
s/boot\.servlet\.autoconfigure\.actuate\.web/boot.actuate.autoconfigure.web.servlet/
s/TomcatServletWebServerAuto/ServletWebServerFactoryAuto/
/^import .*TomcatServletManagementContext/d
s/TomcatServletManagementContext/ServletManagementContext/
s/tools\.jackson/com.fasterxml.jackson/
s/JsonMapper\.shared\(\)\.readTree/org.springframework.util.function.ThrowingFunction.of((String json) -> new JsonMapper().readTree(json)).apply/
s/("\))\.asString\(\)/\1.asText()/g
s/([. ])NameGenerator/\1ClassNameGenerator/
s/pool\.setCredentialsProvider.*/org.junit.jupiter.api.Assumptions.abort("Needs HikariCP 7");/
s/onMethodInvocation/onMethod/
s/context\.pause\(\)/context.stop()/
s/context\.restart\(\)/context.start()/
s/resilience4j-spring-boot4/resilience4j-spring-boot3/
s/resilience4j\.springboot\./resilience4j.springboot3./
s/starter-webmvc/starter-web/
s/"server\.port=0",/& "management.endpoint.health.probes.enabled=true",/
s/(<spring-integration.version>)[^<]*/\16.5.0/
s/(<spring-cloud-stream.version>)[^<]*/\14.3.0/
s/(<mybatis-spring.version>)[^<]*/\13.0.6/
s/(<shedlock.version>)[^<]*/\16.10.0/
/<artifactId>opentelemetry-jdbc</,/<version>/s/(<version>)[^<]*/\12.15.0-alpha/

# Cases that Spring Boot 3.5 does not have, see left-out.txt
s/"#maybe\?\.length/"#maybe.get().length/
s/"masterreplica\.nodes=127.0.0.1:" \+ gone \+ ",/"url=redis:\/\//
s/redis\.masterreplica/redis.cluster/g
s/assertThat\(value\(connections\(Wrapper\.AOP\.around\(pool\)\), query\)\)/if (!change.startsWith("set role")) &/

# Lettuce 6 lacks this class, and NodeOptions does without it at run time
/[mM]aintNotificationsConfig/d

# Programs for Spring Boot 4, and the module for Spring Integration 7
/<module>.*(sample-app|lock-benchmarks|lock-compatibility|lock-spring-integration)</d
/<dependencyManagement>/,/<\/dependencyManagement>/!s/<artifactId>lock-spring-integration</<artifactId>lock-core</

# What Lettuce brings has configurations in the one jar of Spring Boot 3.5: for its meters, for Netty and for Reactor
s/\|eactiveHealthContributorRegistry"/|eactiveHealth|ettuceMetrics|MicrometerOptions|etty(Auto|Prop)|eactor(Auto|Prop)"/
