package io.mpreg.api.workflow;

import java.io.Serializable;

/**
 * The shapes of method references, by the number of their parameters. They are serializable so that
 * MPREG can tell their method without calling it.
 *
 * @since 0.4
 */
public final class Methods {
    private Methods() {}

    /** A method with no parameter and a result. */
    @FunctionalInterface
    public interface Function0<R> extends Serializable {
        R call() throws Exception;
    }

    /** A method with one parameter and a result. */
    @FunctionalInterface
    public interface Function1<A, R> extends Serializable {
        R call(A a) throws Exception;
    }

    /** A method with two parameters and a result. */
    @FunctionalInterface
    public interface Function2<A, B, R> extends Serializable {
        R call(A a, B b) throws Exception;
    }

    /** A method with three parameters and a result. */
    @FunctionalInterface
    public interface Function3<A, B, C, R> extends Serializable {
        R call(A a, B b, C c) throws Exception;
    }

    /** A method with four parameters and a result. */
    @FunctionalInterface
    public interface Function4<A, B, C, D, R> extends Serializable {
        R call(A a, B b, C c, D d) throws Exception;
    }

    /** A method with no parameter. */
    @FunctionalInterface
    public interface Action0 extends Serializable {
        void call() throws Exception;
    }

    /** A method with one parameter. */
    @FunctionalInterface
    public interface Action1<A> extends Serializable {
        void call(A a) throws Exception;
    }

    /** A method with two parameters. */
    @FunctionalInterface
    public interface Action2<A, B> extends Serializable {
        void call(A a, B b) throws Exception;
    }

    /** A method with three parameters. */
    @FunctionalInterface
    public interface Action3<A, B, C> extends Serializable {
        void call(A a, B b, C c) throws Exception;
    }

    /** A method with four parameters. */
    @FunctionalInterface
    public interface Action4<A, B, C, D> extends Serializable {
        void call(A a, B b, C c, D d) throws Exception;
    }
}
