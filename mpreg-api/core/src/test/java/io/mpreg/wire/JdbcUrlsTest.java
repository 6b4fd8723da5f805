package io.mpreg.wire;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JdbcUrlsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    jdbc:postgresql://db:5432/shop?user=shop&password=secret | db:5432/shop | 5432
                    jdbc:postgresql://db/shop?password=se@cret/x | db/shop | 0
                    jdbc:postgresql://[::1]:6432/shop | [::1]:6432/shop | 6432
                    jdbc:postgresql://one:5432,two:5433/shop | one:5432,two:5433/shop | 0
                    jdbc:mariadb:sequential://db:3306/shop | db:3306/shop | 3306
                    jdbc:mysql://shop:secret@db:3306/shop | db:3306/shop | 3306
                    jdbc:mysql://shop:se/cret@db:3306/shop | '' | 0
                    jdbc:mysql://shop:se;cret@db:3306/shop | '' | 0
                    jdbc:mysql://address=(host=db)(password=secret)/shop | '' | 0
                    jdbc:sqlserver://db:1433;password=secret | db:1433 | 1433
                    jdbc:db2://db:50000/shop:password=secret; | db:50000/shop | 50000
                    jdbc:oracle:thin:shop/secret@//db:1521/shop | db:1521/shop | 1521
                    jdbc:h2:mem:shop | '' | 0
                    | '' | 0
                    """)
    void anAddressHasNoLogin(String url, String address, int port) {
        assertThat(JdbcUrls.address(url)).isEqualTo(address);
        assertThat(JdbcUrls.port(address)).isEqualTo(port);
    }
}
