package org.example.billing;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** The root of the REST resources. */
@ApplicationPath("api")
public class BillingApplication extends Application {}
