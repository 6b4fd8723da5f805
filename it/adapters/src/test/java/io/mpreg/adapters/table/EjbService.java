package io.mpreg.adapters.table;

import io.mpreg.api.rpc.MpregService;

/** The service of {@link EjbReceivers}. */
@MpregService("${table.name}.ejb")
public interface EjbService {
    String provider(String payload);
}
