locale: en-US
prices:
  fern: 12.5
  moss: 4
