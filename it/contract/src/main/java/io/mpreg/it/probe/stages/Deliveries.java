package io.mpreg.it.probe.stages;

import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.workflow.Stage;
import java.util.List;

/** The steps of a workflow that counts down, then packs some lines, and then ships in a child. */
@MpregService("deliveries")
public interface Deliveries {

    Stage countDown(String order, int left);

    String pack(String line);

    Stage ship(String order, List<String> packed);

    void label(String parcel);

    void unlabel(String parcel);
}
