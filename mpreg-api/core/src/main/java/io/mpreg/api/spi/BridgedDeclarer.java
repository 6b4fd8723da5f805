package io.mpreg.api.spi;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * An {@link EarlyDeclarer} of another class loader, which crosses the bridge as a list of functions
 * of the JDK.
 */
record BridgedDeclarer(List<?> functions) implements EarlyDeclarer {

    static List<Supplier<?>> export(EarlyDeclarer own) {
        Predicate<String> delays = own::delays;
        return List.of(own::hasJoined, own::lacksBindings, own::holdEarlyMessages, () -> delays);
    }

    @Override
    public boolean hasJoined() {
        return (Boolean) call(0);
    }

    @Override
    public boolean lacksBindings() {
        return (Boolean) call(1);
    }

    @Override
    public Runnable holdEarlyMessages() {
        return (Runnable) call(2);
    }

    @Override
    @SuppressWarnings("unchecked") // as exported
    public boolean delays(String queue) {
        return ((Predicate<String>) call(3)).test(queue);
    }

    private Object call(int index) {
        return ((Supplier<?>) functions.get(index)).get();
    }
}
