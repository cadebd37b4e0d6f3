package shop;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.dao.DataAccessException;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** An ordinary Spring Boot service with one query per request. It uses no class of Attune. */
@SpringBootApplication(proxyBeanMethods = false)
@RestController
public class ShopApplication {
    private static final Logger LOG = LoggerFactory.getLogger(ShopApplication.class);

    /** Waits instead of computing. With more than 42 concurrent queries, the database's throughput falls. */
    private static final String QUERY = "select pg_sleep(? * power(greatest(1, count(*) / 42.0), 1.5))::text"
            + " from pg_stat_get_activity(null) where state = 'active'";

    private final JdbcTemplate database;

    @Value("${recommendations.enabled:true}")
    private volatile boolean recommendations;

    @Value("${batch.workers:0}")
    private volatile int workers;

    @Value("${partner.rate:0}")
    private volatile int partnerRate;

    @Value("${consumer.workers:0}")
    private volatile int consumerWorkers;

    ShopApplication(JdbcTemplate database) {
        this.database = database;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(ShopApplication.class, arguments);
    }

    /** Responds with the settings that the request ran with. */
    @GetMapping("/order")
    ResponseEntity<String> order(@RequestParam double seconds, @RequestParam boolean recommenderDown) {
        String settings = "recommendations=" + recommendations + " debug=" + LOG.isDebugEnabled() + " workers=" + workers;
        return ResponseEntity.status(serve(seconds, recommenderDown) ? 200 : 500).body(settings);
    }

    private boolean serve(double seconds, boolean recommenderDown) {
        if (recommenderDown) {
            LOG.error("The recommender is unreachable");
            if (recommendations) return false;
        }
        try {
            database.queryForObject(QUERY, String.class, seconds);
            return true;
        } catch (DataAccessException e) {
            LOG.warn("The query failed: {}", e.getMessage());
            return false;
        }
    }
}
