package io.mpreg.api.route;

import io.mpreg.api.Guarantee;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A binding of a queue to topic patterns, which the application makes whenever it starts. On an
 * {@code @MpregConsumer} method it is for that method's queue, and on the class of a bean for the
 * queue that it names. A missing queue is created.
 *
 * <pre>{@code
 * @MpregConsumer(queue = "invoices")
 * @MpregBinding(patterns = "orders.*.placed")
 * public void print(Order order) { ... }
 * }</pre>
 *
 * <p>The members are those of {@code QueueBinding}. A binding stays when its annotation goes,
 * because an instance that still runs may need it; {@code QueueClient.unbind} removes it.
 *
 * <p><b>Failure.</b> An invalid annotation keeps the application from starting.
 *
 * @since 0.3
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@Repeatable(MpregBinding.List.class)
public @interface MpregBinding {

    /** The queue. It is required on a class, and empty on a consumer method. */
    String queue() default "";

    /** At least one topic pattern. */
    String[] patterns();

    /** The rank when a strategy or limit chooses among queues; higher wins. */
    int priority() default 0;

    /** The share among queues of equal priority, at least 1. */
    int weight() default 1;

    /** Whether the binding is active. False switches off one that an earlier version has made. */
    boolean enabled() default true;

    /** The guarantee of copies whose sender has chosen none; none for the node's default. */
    Guarantee[] guarantee() default {};

    /** Whether the queue also gets the publications without a guarantee. */
    boolean all() default false;

    /**
     * Several bindings on one class or method.
     *
     * @since 0.3
     */
    @Documented
    @Retention(RetentionPolicy.RUNTIME)
    @Target({ElementType.TYPE, ElementType.METHOD})
    @interface List {

        /** The bindings. */
        MpregBinding[] value();
    }
}
