package dev.attune.facades.nacos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ServiceNameTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            unknown | DEFAULT_GROUP/orders.properties | orders
            '' | DEFAULT_GROUP/orders DEFAULT_GROUP/orders.yml DEFAULT_GROUP/orders-prod.yml | orders
            '' | DEFAULT_GROUP/application-common.yml DEFAULT_GROUP/datasource.yml DEFAULT_GROUP/shop-auth.yml | shop-auth
            '' | SHOP/orders.yml shared/common.yml | orders
            '' | SHOP/rpc.yml SHOP/orders.yml | orders:rpc
            '' | orders/db.yml DEFAULT_GROUP/rpc.yml | orders
            '' | ORDERS/orders.yml | ''
            '' | DEFAULT_GROUP/common.yml | ''
            '' | orders/app.yml platform/rpc.yml | ''
            billing | DEFAULT_GROUP/common.yml | billing
            my service | DEFAULT_GROUP/orders.yml | orders
            """)
    void client_isNamedByItself_itsGroup_orItsDataIds(String reported, String listened, String expected) {
        List<ConfigKey> keys = Stream.of(listened.split(" ", -1))
                .map(each -> each.split("/", -1))
                .map(each -> new ConfigKey(each[1], each[0], ""))
                .toList();
        NacosCaller client = NacosCaller.ANYBODY.with(NacosCaller.APPLICATION_LABEL, reported);

        assertThat(ServiceName.of(client, keys).name()).isEqualTo(expected);
        assertThat(ServiceName.of(client, keys.reversed()).name()).isEqualTo(expected);
    }
}
