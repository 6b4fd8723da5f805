package io.mpreg.jcache;

import io.mpreg.api.cache.CacheClient;
import java.util.List;
import java.util.Optional;
import javax.cache.Cache;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A test with a fresh node in this JVM. */
abstract class OneNodeCase {
    final Managers managers = new Managers();
    RealNode node;

    @BeforeEach
    void startNode() {
        node = new RealNode().publish();
    }

    @AfterEach
    void stopNode() {
        managers.close();
        node.close();
    }

    /** Returns a cache of a new manager, which has seen no key and no class. */
    Cache<Object, Object> fresh(String name, String... properties) {
        return Managers.untyped(managers.local(properties), name);
    }

    CacheClient region(String name) {
        return node.client().cache(name);
    }

    List<String> keysOf(String name) {
        return region(name).scan("#", 1000, Optional.empty()).keys();
    }
}
