package io.mpreg.api.cdi.definition;

import java.util.Optional;
import java.util.regex.Pattern;

/** The place in an application's code that has called the injected client. */
public final class CallSite {

    /**
     * The classes between the application's code and this one: the client, its interfaces and
     * proxies.
     */
    private static final Pattern PLUMBING =
            Pattern.compile(
                    "io\\.mpreg\\.api\\.(cdi\\.(client|definition|lock|receiver|transaction)|cache|lock|queue|rpc|topic)\\..*|(java|jdk|org\\.jboss\\.weld)\\..*");

    private CallSite() {}

    /** Returns the application's innermost frame on this thread. */
    public static Optional<StackWalker.StackFrame> find() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(
                        frames ->
                                frames.filter(
                                                frame ->
                                                        !PLUMBING.matcher(frame.getClassName())
                                                                .matches())
                                        .findFirst());
    }
}
