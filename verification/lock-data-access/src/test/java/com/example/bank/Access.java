package com.example.bank;

import java.util.function.IntConsumer;
import java.util.function.IntSupplier;

/** One way to read and write the balance of the only account. */
record Access(IntSupplier read, IntConsumer write) {

}
