package dev.panopticon.samples.statuspage.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressRangeTest {
  @ParameterizedTest
  @CsvSource({
    "192.0.2.1, 192.0.2.1, true",
    "192.0.2.1, 192.0.2.10, false",
    "192.0.2.128/25, 192.0.2.255, true",
    "192.0.2.128/25, 192.0.2.127, false",
    "192.0.2.7/24, 192.0.2.200, true",
    "192.0.2.1, ::ffff:192.0.2.1, true",
    "::1, [0:0:0:0:0:0:0:1], true",
    "::1, 127.0.0.1, false",
    "::/8, 0.0.0.1, false",
    "2001:db8::/32, [2001:db8:0:0:0:0:0:5%eth0], true",
    "2001:db8::/32, [2001:db9:0:0:0:0:0:5], false",
    "127.0.0.1, localhost, false"
  })
  void range_containsAnAddress(String range, String address, boolean isIn) {
    assertThat(AddressRange.parse(range).orElseThrow().contains(address)).isEqualTo(isIn);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "localhost",
        "10.1",
        "010.0.0.1",
        "10.0.0.256",
        "10.0.0.0/",
        "10.0.0.0/33",
        "0.0.0.0/0",
        "::/129",
        ":::",
        "10.0.0.1:80"
      })
  void otherText_isNoRange(String text) {
    assertThat(AddressRange.parse(text)).isEmpty();
  }
}
