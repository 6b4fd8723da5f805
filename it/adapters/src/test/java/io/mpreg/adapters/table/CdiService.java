package io.mpreg.adapters.table;

import io.mpreg.api.rpc.MpregService;

/** The service of {@link CdiReceivers}. */
@MpregService("${table.name}.cdi")
public interface CdiService {
    String provider(String payload);
}
