package io.mpreg.jcache.management;

import io.mpreg.api.ErrorCode;
import io.mpreg.jcache.settings.ManagerUri;
import java.lang.management.ManagementFactory;
import java.net.URI;
import javax.cache.CacheException;
import javax.management.InstanceAlreadyExistsException;
import javax.management.JMException;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * The place of one MBean in the platform's server, under the standard's name. If another
 * application has that name, the bean gets the further key {@code Instance}.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class BeanRegistration {
    private final String name;
    private final Object bean;
    private @Nullable ObjectName registered;

    /** Creates a registration that is off. */
    public BeanRegistration(String type, URI manager, String cache, Object bean) {
        this.name =
                "javax.cache:type="
                        + type
                        + ",CacheManager="
                        + safe(ManagerUri.shown(manager))
                        + ",Cache="
                        + safe(cache);
        this.bean = bean;
    }

    private static String safe(String text) {
        return text.replaceAll("[,:=\n*?\"]", ".");
    }

    /** Registers or removes the bean. */
    public synchronized void enable(boolean on) {
        try {
            if (!on && registered != null) {
                ObjectName gone = registered;
                registered = null;
                if (ManagementFactory.getPlatformMBeanServer().isRegistered(gone)) {
                    ManagementFactory.getPlatformMBeanServer().unregisterMBean(gone);
                }
            }
            for (int instance = 1; on && registered == null; instance++) {
                registered =
                        register(
                                new ObjectName(
                                        instance == 1 ? name : name + ",Instance=" + instance));
            }
        } catch (JMException e) {
            throw new CacheException(
                    ErrorCode.INTERNAL.id() + ": the MBean server refuses " + name, e);
        }
    }

    private @Nullable ObjectName register(ObjectName wanted) throws JMException {
        try {
            return ManagementFactory.getPlatformMBeanServer()
                    .registerMBean(bean, wanted)
                    .getObjectName();
        } catch (InstanceAlreadyExistsException taken) {
            return null;
        }
    }
}
