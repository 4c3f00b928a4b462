// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./prices.en.js";
import { ko } from "./prices.ko.js";

export const messages = catalogue(en, ko);
