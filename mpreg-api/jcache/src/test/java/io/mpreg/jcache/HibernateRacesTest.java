package io.mpreg.jcache;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import javax.cache.Cache;
import org.hibernate.cache.spi.support.AbstractReadWriteAccess;
import org.hibernate.cache.spi.support.AbstractReadWriteAccess.Lockable;
import org.hibernate.cache.spi.support.SimpleTimestamper;
import org.junit.jupiter.api.Test;

/**
 * Hibernate's strategy {@code read-write} on two nodes, with each get and put in a chosen order.
 */
class HibernateRacesTest extends OneNodeCase {
    private static Lockable item(String value) throws ReflectiveOperationException {
        var constructor =
                AbstractReadWriteAccess.Item.class.getDeclaredConstructor(
                        Object.class, Object.class, long.class);
        constructor.setAccessible(true);
        return constructor.newInstance(value, null, 0L);
    }

    private Cache<Object, Object> server() {
        return Managers.untyped(
                managers.at(null, new ClassLoader(getClass().getClassLoader()) {}), "entities");
    }

    @Test
    void aSlowLoadReplacesNoUpdate() throws Exception {
        Cache<Object, Object> loader = server();
        Cache<Object, Object> updater = server();

        loader.get(1);
        updater.get(1);
        updater.put(1, item("new"));
        loader.put(1, item("old"));

        assertThat(((Lockable) loader.get(1)).getValue()).isEqualTo("new");
    }

    @Test
    void twoLocksAtOnceKeepTheEntryLockedAfterOneHasEnded() throws Exception {
        Cache<Object, Object> one = server();
        Cache<Object, Object> other = server();
        long timeout = SimpleTimestamper.next() + SimpleTimestamper.timeOut();

        one.get(1);
        other.get(1);
        one.put(1, item("").lock(timeout, new UUID(0, 1), 0));
        other.put(1, item("").lock(timeout, new UUID(0, 2), 0));

        var lock = (AbstractReadWriteAccess.SoftLockImpl) other.get(1);
        lock.unlock(0);
        assertThat(lock.isWriteable(timeout, null, null)).isFalse();
    }
}
