package io.mpreg.it.probe.stages;

import io.mpreg.api.MpregClient;
import io.mpreg.api.rpc.MpregProvider;
import io.mpreg.api.rpc.MpregServices;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Stage;
import io.mpreg.api.workflow.Step;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;

/** Provides the steps, and notes their calls. */
@ApplicationScoped
@MpregProvider
public class DeliveryBean implements Deliveries {

    private final Queue<String> calls = new LinkedBlockingQueue<>(1000);

    @Inject MpregClient mpreg;

    private Deliveries steps() {
        return MpregServices.proxy(mpreg, Deliveries.class);
    }

    void begin(String order) {
        Flow flow = mpreg.workflows().define("delivery", order);
        var unused = flow.then(steps()::countDown, order, 2);
        flow.start();
    }

    @Override
    public Stage countDown(String order, int left) {
        calls.add("left " + left);
        Deliveries steps = steps();
        Flow next = mpreg.workflows().next();
        if (left > 0) {
            return next.repeat(steps::countDown, order, left - 1);
        }
        List<Step<String>> lines =
                Stream.of("a", "b", "c").map(line -> next.call(steps::pack, line).after()).toList();
        return next.then(steps::ship, order, next.all(lines));
    }

    @Override
    public String pack(String line) {
        return line.toUpperCase(Locale.ROOT);
    }

    @Override
    public Stage ship(String order, List<String> packed) {
        Deliveries steps = steps();
        Flow parcel = mpreg.workflows().define("parcel", order + "-parcel");
        String text = String.join("", packed);
        parcel.run(steps::label, text).undo(steps::unlabel, text);
        Flow next = mpreg.workflows().next();
        next.child(parcel);
        return next.last();
    }

    @Override
    public void label(String parcel) {
        calls.add("label " + parcel);
    }

    @Override
    public void unlabel(String parcel) {
        calls.add("unlabel " + parcel);
    }

    String calls() {
        return String.join(", ", calls);
    }
}
