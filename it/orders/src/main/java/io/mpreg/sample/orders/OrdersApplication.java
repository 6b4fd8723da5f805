package io.mpreg.sample.orders;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** The root of the desk's HTTP interface. */
@ApplicationPath("/api")
public class OrdersApplication extends Application {}
