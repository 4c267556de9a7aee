package dev.panopticon.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Marks a class of which a quick run {@linkplain TestSize#includes includes} about half of the
 * tests and rows. It is meant for lists of stories that each fill a server of their own.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Sampled.Sampler.class)
public @interface Sampled {
  /** Skips a test before its set-up. */
  final class Sampler implements BeforeEachCallback {
    @Override
    public void beforeEach(ExtensionContext test) {
      TestSize.skipUnlessIncluded(test.getUniqueId(), 2);
    }
  }
}
