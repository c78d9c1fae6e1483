new-checkout: true
