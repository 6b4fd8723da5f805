package io.mpreg.api.cdi.lock;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The persistence units whose entities a lock does not protect. */
class EntityCachesTest {

    private static List<String> units(String content, boolean liberty, String encoding)
            throws Exception {
        String file =
                """
                <?xml version="1.0" encoding="%s"?>
                <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                  <persistence-unit name="archive"><shared-cache-mode>NONE</shared-cache-mode></persistence-unit>
                  <persistence-unit name="b\u00fcro">%s</persistence-unit>
                </persistence>
                """
                        .formatted(encoding, content);
        return EntityCaches.cachingUnits(
                new ByteArrayInputStream(file.getBytes(Charset.forName(encoding))), liberty);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
<jta-data-source>jdbc/shop</jta-data-source>                                     | true  | false
<!-- <shared-cache-mode>NONE</shared-cache-mode> -->                             | true  | false
<shared-cache-mode> NONE </shared-cache-mode>                                    | false | false
<shared-cache-mode>ENABLE_SELECTIVE</shared-cache-mode>                          | false | false
<shared-cache-mode>ALL</shared-cache-mode>                                       | true  | true
<provider>org.hibernate.jpa.HibernatePersistenceProvider</provider>              | false | false
<provider>org.eclipse.persistence.jpa.PersistenceProvider</provider>             | true  | true
<properties><property name="eclipselink.cache.shared.default" value="false"/></properties>    | false | false
<properties><property name="jakarta.persistence.sharedCache.mode" value="NONE"/></properties> | false | false
""")
    void aUnitCachesByItsProviderAndItsSettings(
            String content, boolean onLiberty, boolean onWildFly) throws Exception {
        assertThat(units(content, true, "UTF-8")).hasSize(onLiberty ? 1 : 0);
        assertThat(units(content, false, "UTF-8")).hasSize(onWildFly ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "ISO-8859-1"})
    void theFileMayHaveAnyEncoding(String encoding) throws Exception {
        assertThat(units("", true, encoding)).containsExactly("b\u00fcro");
    }
}
