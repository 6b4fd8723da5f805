package io.mpreg.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.mpreg.api.cache.GuardedRegions;
import io.mpreg.jcache.cache.MpregJCache;
import io.mpreg.jcache.settings.ManagerSettings;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.cache.Cache;
import javax.cache.CacheException;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.spi.CachingProvider;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings of a manager act, from wherever they come, or are refused by name. */
class SettingsTest extends OneNodeCase {

    private static String regionOf(CacheManager manager) {
        return Managers.untyped(manager, "c").unwrap(MpregJCache.class).region();
    }

    private Optional<Duration> lifeOf(Cache<Object, Object> cache) {
        cache.put("k", "v");
        return region(cache.getName()).entry("k").orElseThrow().metadata().timeLeft();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    mpreg.regoin        | ttl=1h             | 'mpreg.regoin'' is unknown'
                    MPREG.Region        | ttl=1h             | MPREG.Region
                    mpreg.region        | max-entrys=5       | max-entrys
                    mpreg.region.prices | ttl=soon           | mpreg.region.prices
                    mpreg.wait          | 10                 | such as 10s
                    mpreg.plain-writes  | yes                | neither true nor false
                    mpreg.object-filter | maxdepth=deep      | mpreg.object-filter
                    mpreg.prefix        | my shop            | mpreg.prefix
                    mpreg.user          | ann                | needs the URL
                    mpreg.token         | abc                | needs the URL
                    mpreg.password      | secret             | mpreg.user with
                    mpreg.url           | http://127.0.0.1/x | ws://
                    """)
    void aWrongPropertyIsRefusedByName(String name, String value, String told) {
        assertThatThrownBy(() -> managers.local(name, value))
                .isInstanceOf(CacheException.class)
                .hasMessageContainingAll("MPREG-2001", told);
    }

    @ParameterizedTest
    @CsvSource({
        "ehcache.xml, mpreg:local",
        "mpreg:local?prefix=a, begin with 'mpreg.'",
        "mpreg:local?mpreg.ttl=1h, mpreg.ttl",
        "classpath:absent.properties, no such resource",
        "http://ann:secret@127.0.0.1/mpreg, ws://"
    })
    void aWrongUriIsRefusedWithoutItsPassword(String uri, String told) {
        assertThatThrownBy(() -> managers.at(URI.create(uri), null))
                .hasMessageContainingAll("MPREG-2001", told)
                .hasMessageNotContaining("secret");
    }

    @Test
    void settingsComeFromTheUriOrAFileAsPeopleSaveIt(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("my cache.properties");
        Files.writeString(
                file,
                "\ufeff# Caches\r\nmpreg.prefix = bücher. \r\nmpreg.region=\r\nmpreg.url = "
                        + node.url()
                        + " \r\n");
        ClassLoader loader = new URLClassLoader(new URL[] {folder.toUri().toURL()});

        assertThat(regionOf(managers.at(file.toUri(), null, "mpreg.prefix", "other.")))
                .isEqualTo("bücher.c");
        assertThat(regionOf(managers.at(URI.create("classpath:/my%20cache.properties"), loader)))
                .isEqualTo("bücher.c");
        assertThat(regionOf(managers.at(URI.create("mpreg:local?mpreg.prefix=a+b."), null)))
                .isEqualTo("a+b.c");
        assertThat(
                        lifeOf(
                                Managers.untyped(
                                        managers.at(
                                                URI.create(
                                                        node.url()
                                                                + "?mpreg.region=ttl=1h%20policy=LRU"),
                                                null),
                                        "q")))
                .isPresent();

        Files.writeString(file, "<config/>");
        assertThatThrownBy(() -> managers.at(file.toUri(), null))
                .hasMessageContaining("file of properties");
    }

    @Test
    void aRegionHasTheSettingsOfItsCacheUnlessTheOperatorHasDeclaredIt() {
        node.close();
        node = new RealNode("mpreg.cache.regions", "declared mode=REPLICATED ttl=3d").publish();
        CacheManager manager = managers.local("mpreg.region", "ttl=1h", "mpreg.region.my", "ttl=0");

        assertThat(lifeOf(Managers.untyped(manager, "any")).orElseThrow().toHours())
                .isLessThanOrEqualTo(1);
        assertThat(lifeOf(Managers.untyped(manager, "my"))).isEmpty();
        assertThat(lifeOf(Managers.untyped(manager, "declared")).orElseThrow().toDays())
                .isPositive();
        manager.destroyCache("declared");
        assertThat(lifeOf(Managers.untyped(manager, "declared")).orElseThrow().toDays())
                .isPositive();
    }

    @Test
    void anOpenManagerRefusesOtherSettings() {
        CacheManager manager = managers.local("mpreg.prefix", "a.");
        CachingProvider provider = manager.getCachingProvider();
        Properties other = manager.getProperties();

        assertThat(provider.getCacheManager(null, null, other)).isSameAs(manager);
        other.put("mpreg.plain-writes", true);
        assertThatThrownBy(() -> provider.getCacheManager(null, null, other))
                .hasMessageContainingAll("MPREG-2001", "mpreg.plain-writes");
    }

    @Test
    void aGuardedRegionAdmitsOnlyItsApplicationAndHasNoListeners() {
        String prefix = GuardedRegions.prefix("shop");
        Cache<Object, Object> own = fresh("c", "mpreg.prefix", prefix, "mpreg.application", "shop");
        own.put("k", "v");

        assertThatThrownBy(() -> fresh("c", "mpreg.prefix", prefix).get("k"))
                .isInstanceOf(CacheException.class)
                .hasMessageContaining("MPREG-1403");
        assertThatThrownBy(() -> SeenEvents.of(own, true))
                .hasMessageContainingAll("MPREG-2001", "no listener");
    }

    @Test
    void aLoginReachesTheServerAndNoNameOfAnMBean() throws Exception {
        List<String> shown = new CopyOnWriteArrayList<>();
        HttpServer server =
                HttpServer.create(
                        new InetSocketAddress(
                                InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0),
                        0);
        server.createContext(
                "/",
                exchange -> {
                    shown.add(exchange.getRequestHeaders().getFirst("Authorization"));
                    exchange.sendResponseHeaders(401, -1);
                    exchange.close();
                });
        server.start();
        String address = "127.0.0.1:" + server.getAddress().getPort() + "/mpreg/ws";
        try (LogLines quiet = new LogLines("io.mpreg.client", line -> {})) {
            for (String uri :
                    List.of(
                            "ws://ann:secret@" + address,
                            "ws://" + address + "?mpreg.user=bob&mpreg.password=secret",
                            "ws://" + address + "?mpreg.token=secret")) {
                Cache<Object, Object> cache =
                        managers.at(URI.create(uri), null)
                                .createCache(
                                        "login",
                                        new MutableConfiguration<>().setManagementEnabled(true));
                assertThatThrownBy(() -> cache.get("k"))
                        .hasMessageContaining("MPREG-1401")
                        .hasMessageNotContaining("secret");
            }
            assertThat(
                            ManagementFactory.getPlatformMBeanServer()
                                    .queryNames(new ObjectName("javax.cache:Cache=login,*"), null))
                    .hasSize(3)
                    .noneMatch(name -> name.toString().contains("secret"));
            managers.close();
        } finally {
            server.stop(0);
        }
        assertThat(shown)
                .contains("Basic YW5uOnNlY3JldA==", "Basic Ym9iOnNlY3JldA==", "Bearer secret");
    }

    @Test
    void theManualListsEveryProperty() throws IOException {
        assertThat(Files.readString(Path.of("../../docs/how-to/jcache.md")))
                .contains(ManagerSettings.NAMES.stream().map(name -> "`" + name + "`").toList());
    }
}
