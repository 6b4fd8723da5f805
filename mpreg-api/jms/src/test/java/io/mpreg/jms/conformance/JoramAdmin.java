package io.mpreg.jms.conformance;

import io.mpreg.jms.MpregConnectionFactory;
import io.mpreg.jms.RunningNode;
import io.mpreg.jms.destination.MpregQueue;
import io.mpreg.jms.destination.MpregTopic;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import org.objectweb.jtests.jms.admin.Admin;

/**
 * The administration that JORAM's tests need, which they create by its name in {@code
 * provider.properties}. Each test gets destinations of its own.
 */
public final class JoramAdmin implements Admin {

    private static final AtomicInteger TESTS = new AtomicInteger();

    /** The node that {@link JoramTest} has started. */
    static volatile RunningNode node;

    private final Map<String, Object> bound = new HashMap<>();
    private final String prefix = "joram" + TESTS.incrementAndGet() + ".";

    @Override
    public String getName() {
        return "MPREG";
    }

    @Override
    public Context createContext() {
        return (Context)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {Context.class},
                        (proxy, method, arguments) ->
                                method.getName().equals("lookup") ? lookup(arguments[0]) : null);
    }

    private Object lookup(Object name) throws NameNotFoundException {
        Object found = bound.get(name.toString());
        if (found == null) {
            throw new NameNotFoundException(name.toString());
        }
        return found;
    }

    @Override
    public void createConnectionFactory(String name) {
        bound.put(name, new MpregConnectionFactory((user, password) -> node.client("joram")));
    }

    @Override
    public void createQueueConnectionFactory(String name) {
        createConnectionFactory(name);
    }

    @Override
    public void createTopicConnectionFactory(String name) {
        createConnectionFactory(name);
    }

    @Override
    public void createQueue(String name) {
        bound.put(name, new MpregQueue(prefix + name));
    }

    @Override
    public void createTopic(String name) {
        bound.put(name, new MpregTopic(prefix + name));
    }

    @Override
    public void deleteQueue(String name) {
        bound.remove(name);
    }

    @Override
    public void deleteTopic(String name) {
        bound.remove(name);
    }

    @Override
    public void deleteConnectionFactory(String name) {
        bound.remove(name);
    }

    @Override
    public void deleteQueueConnectionFactory(String name) {
        bound.remove(name);
    }

    @Override
    public void deleteTopicConnectionFactory(String name) {
        bound.remove(name);
    }

    @Override
    public void startServer() {}

    @Override
    public void stopServer() {}

    @Override
    public void start() {}

    @Override
    public void stop() {}
}
