package io.mpreg.sample.desk;

/** An airport with its code, name and position in degrees. */
public record Airport(String iata, String name, double latitude, double longitude) {}
