package io.mpreg.api;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The defaults that a client of an earlier version inherits. */
class MpregClientTest {

    @Test
    void locksCountersAndSchedulesAreRefusedWithACodeAndARemedy() {
        MpregClient earlier =
                (MpregClient)
                        Proxy.newProxyInstance(
                                MpregClient.class.getClassLoader(),
                                new Class<?>[] {MpregClient.class},
                                InvocationHandler::invokeDefault);

        for (Runnable use :
                List.<Runnable>of(earlier::locks, earlier::counters, earlier::schedules)) {
            assertThatThrownBy(use::run)
                    .isInstanceOf(MpregRequestException.class)
                    .hasMessageContaining("upgrade the node");
        }
    }
}
