package io.mpreg.bench.stream;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;

/**
 * The classes of Kafka's Java client for one broker. They are used by reflection, so that the build
 * needs none of Kafka's jars.
 */
record KafkaClasses(ClassLoader loader, String address) {

    /** Returns a class by its name below {@code org.apache.kafka}. */
    Class<?> type(String name) throws ClassNotFoundException {
        return loader.loadClass("org.apache.kafka." + name);
    }

    /** Creates a topic of one partition. */
    void createTopic(String name, Map<String, String> settings) throws Exception {
        Class<?> topics = type("clients.admin.NewTopic");
        Object topic =
                topics.getConstructor(String.class, int.class, short.class)
                        .newInstance(name, 1, (short) 1);
        topics.getMethod("configs", Map.class).invoke(topic, settings);
        administer("createTopics", Collection.class, List.of(topic));
    }

    /** Sets one value of a consumer group, which need not exist yet. */
    void configureGroup(String group, String key, String value) throws Exception {
        Class<?> kinds = type("common.config.ConfigResource$Type");
        Class<?> entries = type("clients.admin.ConfigEntry");
        Class<?> operations = type("clients.admin.AlterConfigOp$OpType");
        Object resource =
                type("common.config.ConfigResource")
                        .getConstructor(kinds, String.class)
                        .newInstance(kinds.getField("GROUP").get(null), group);
        Object change =
                type("clients.admin.AlterConfigOp")
                        .getConstructor(entries, operations)
                        .newInstance(
                                entries.getConstructor(String.class, String.class)
                                        .newInstance(key, value),
                                operations.getField("SET").get(null));
        administer("incrementalAlterConfigs", Map.class, Map.of(resource, List.of(change)));
    }

    private void administer(String method, Class<?> parameter, Object argument) throws Exception {
        Class<?> admins = type("clients.admin.Admin");
        Method create = admins.getMethod("create", Map.class);
        try (AutoCloseable admin = client(all -> create.invoke(null, all), Map.of())) {
            Object result = admins.getMethod(method, parameter).invoke(admin, argument);
            ((Future<?>) result.getClass().getMethod("all").invoke(result)).get();
        }
    }

    /** Creates a producer or consumer. */
    AutoCloseable client(String type, Map<String, Object> settings)
            throws ReflectiveOperationException {
        return client(type(type).getConstructor(Map.class)::newInstance, settings);
    }

    private interface Factory {
        Object create(Map<String, Object> settings) throws ReflectiveOperationException;
    }

    /* A client finds its parts by the context class loader of the thread that creates it. */
    private AutoCloseable client(Factory factory, Map<String, Object> settings)
            throws ReflectiveOperationException {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", address);
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return (AutoCloseable) factory.create(all);
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
