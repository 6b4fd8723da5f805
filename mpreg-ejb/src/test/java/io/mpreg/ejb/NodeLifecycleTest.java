package io.mpreg.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.ejb.DependsOn;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The beans start in one order, and every part closes once, also after a failed start. */
class NodeLifecycleTest {

    private final NodeLifecycle lifecycle = new NodeLifecycle();
    private final List<String> closed = new ArrayList<>();

    private AutoCloseable open(String name) {
        return lifecycle.<AutoCloseable>open(() -> () -> closed.add(name));
    }

    @Test
    void aBeanClosesOnlyItsOwnPart() {
        open("router");
        assertThat(lifecycle.close(open("queues"))).isTrue();
        assertThat(closed).containsExactly("queues");
    }

    @Test
    void aFailedStartClosesAllPartsInReverseAndOpensNoMore() {
        AutoCloseable router = open("router");
        lifecycle.<AutoCloseable>open(
                () ->
                        () -> {
                            throw new IOException("a part that fails to close");
                        });
        open("cache");
        RuntimeException failure = new IllegalStateException("no queues");
        assertThatThrownBy(
                        () ->
                                lifecycle.open(
                                        () -> {
                                            throw failure;
                                        }))
                .isSameAs(failure);
        assertThatThrownBy(() -> open("topics")).isSameAs(failure);
        assertThat(lifecycle.close(router)).isFalse();
        assertThat(closed).containsExactly("cache", "router");
    }

    @Test
    void everyBeanDependsOnTheOneBeforeIt() {
        List<Class<?>> order =
                List.of(
                        ServicesBean.class,
                        RouterBean.class,
                        CacheBean.class,
                        QueueBean.class,
                        TopicBean.class,
                        CallBean.class,
                        NodeBean.class,
                        AdminBean.class,
                        TransportBean.class);
        for (int i = 1; i < order.size(); i++) {
            assertThat(order.get(i).getAnnotation(DependsOn.class).value())
                    .contains(order.get(i - 1).getSimpleName());
        }
    }
}
